from app import log, old_list, show
from blocking import read_list

try:
    show(read_list())
except Exception:
    log.exception("Showing the old list")
    # @at kazooRetry:idle @name fallBack
    show(old_list)
