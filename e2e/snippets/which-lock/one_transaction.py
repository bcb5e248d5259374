import psycopg2
from app import PORT, REPORT_ID, TIMEOUT_S, build_report

db = psycopg2.connect(host="127.0.0.1", port=PORT, user="postgres")

# region
with db, db.cursor() as sql:  # One transaction.
    sql.execute(
        "SET LOCAL idle_in_transaction_session_timeout = %s",
        [f"{TIMEOUT_S}s"],
    )
    sql.execute("SELECT pg_advisory_xact_lock(%s)", [REPORT_ID])
    report = build_report()
    # Raises if the server has ended the session.
    sql.execute(
        "UPDATE report SET body = %s WHERE id = %s",
        [report, REPORT_ID],
    )
# endregion
