import psycopg2
from app import DATA_PORT, PORT, REPORT_ID, TIMEOUT_S, build_report
from redis import Redis

redis = Redis("127.0.0.1", PORT)
db = psycopg2.connect(host="127.0.0.1", port=DATA_PORT, user="postgres")
sql = db.cursor()

# region
db.autocommit = True  # Or a frozen holder blocks the row.
take = """UPDATE report SET fence = fence + 1
          WHERE id = %s RETURNING fence"""
save = """UPDATE report SET body = %s
          WHERE id = %s AND fence = %s"""

with redis.lock("report-lock", timeout=TIMEOUT_S):
    sql.execute(take, [REPORT_ID])
    (fence,) = sql.fetchone()
    report = build_report()  # Read only once you have a number.
    sql.execute(save, [report, REPORT_ID, fence])
    if sql.rowcount == 0:
        raise RuntimeError("not saved: there is a newer number")
# endregion
