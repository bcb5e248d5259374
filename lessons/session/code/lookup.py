from app import look_up, wait_for_change

# @at lookup:away
while True:
    # @at lookup:looking
    look_up("/services/ana")
    # @at lookup:found lookup:missing
    wait_for_change()
