"""A wallet, as a WSGI application. BUG=race and BUG=retry each remove one safeguard."""
import os
from contextlib import closing
from wsgiref.types import StartResponse, WSGIEnvironment

import psycopg2
from psycopg2.extensions import cursor

BUG = os.getenv("BUG")
# By default the second keepalive probe comes 75 s after the first, so a query could wait that long for a dead server.
TIMEOUTS = "connect_timeout=2 keepalives_idle=1 keepalives_interval=1 tcp_user_timeout=2000"
DATABASE = "host=db user=postgres sslmode=disable gssencmode=disable " + TIMEOUTS


def book(sql: cursor, reference: str, amount: int) -> str:
    # Without the row lock, two withdrawals can both see enough money.
    sql.execute("select balance from wallet where id = 1" + ("" if BUG == "race" else " for update"))
    balance, = sql.fetchone()
    if BUG != "retry":  # a customer who got no answer sends the payment again
        sql.execute("select 1 from ledger where reference = %s", [reference])
        if sql.fetchone():
            return "200 OK"
    if balance + amount < 0:
        return "402 Payment Required"
    sql.execute("update wallet set balance = balance + %s where id = 1 returning balance", [amount])
    sql.execute("insert into ledger values (%s, %s, %s)", [reference, amount, *sql.fetchone()])
    return "201 Created"


def route(sql: cursor, request: WSGIEnvironment) -> tuple[str, str]:
    match [request["REQUEST_METHOD"], *request["PATH_INFO"].split("/")[1:]]:
        case ["PUT", "payments", reference]:
            return book(sql, reference, int(request["wsgi.input"].read())), ""
        case ["GET", "balance"]:
            sql.execute("select balance from wallet where id = 1")
            return "200 OK", str(sql.fetchone()[0])
    return "404 Not Found", ""


def app(request: WSGIEnvironment, respond: StartResponse) -> list[bytes]:
    try:
        with closing(psycopg2.connect(DATABASE)) as db, db:  # commits at its end
            status, body = route(db.cursor(), request)
    except psycopg2.Error as e:
        status, body = "503 Service Unavailable", str(e)
    respond(status, [("Content-Length", str(len(body.encode())))])
    return [body.encode()]
