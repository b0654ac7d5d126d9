"""The lab's load, and its record outside the cluster. Each write has a key of its own, which is also its value.

write           five writes a second, until the lab ends
probe           fails unless ten writes in a row succeed
tally SINCE     fails if a write has failed since this Unix time, or if there was none
verify [UNTIL]  fails unless each write that was confirmed, up to this Unix time, can be read
"""
import json
import ssl
import sys
import threading
import time
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from pathlib import Path
from urllib.request import HTTPSHandler, Request, build_opener

TARGET, RECORD = Path("/state/target"), Path("/state/writes")


def call(method, key, body=None):
    url, tls = TARGET.read_text().strip(), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    if url.startswith("https"):
        # The writer calls a service by its address, which no certificate names.
        tls.check_hostname = False
        tls.load_verify_locations("/state/certificates/ca.pem")
        tls.load_cert_chain("/state/certificates/backup.pem", "/state/certificates/backup.key")
    request = Request(f"{url}/{key}", body, {"Content-Type": "text/plain"}, method=method)
    with build_opener(HTTPSHandler(context=tls)).open(request, timeout=35) as answer:
        return answer.read().decode()


def write_one():
    key, began, error = uuid.uuid4().hex, time.time(), None
    try:
        call("PUT", key, key.encode())
    except (OSError, HTTPException) as failure:
        error = str(failure)
    with RECORD.open("a") as record:
        record.write(json.dumps({"key": key, "began": began, "ended": time.time(), "error": error}) + "\n")
    return error is None


def recorded():
    return map(json.loads, RECORD.read_text().splitlines())


def write():
    while True:
        if TARGET.read_text().strip():
            threading.Thread(target=write_one).start()
        time.sleep(0.2)


def probe():
    return all(write_one() for _ in range(10))


def tally(since):
    writes = [each for each in recorded() if each["began"] >= float(since) + 1]
    errors = Counter(each["error"] for each in writes if each["error"])
    slowest = max((each["ended"] - each["began"] for each in writes), default=0)
    print(f"{len(writes)} writes, the slowest in {slowest:.1f} s; failed: {dict(errors) or 0}")
    return writes and not errors


def verify(until="inf"):
    keys = [each["key"] for each in recorded() if not each["error"] and each["ended"] <= float(until)]
    with ThreadPoolExecutor(4) as pool:
        lost = [key for key, value in zip(keys, pool.map(lambda key: call("GET", key), keys)) if value != key]
    print(f"{len(keys)} confirmed writes, {len(lost)} lost", *lost[:5])
    return keys and not lost


sys.exit(not {"write": write, "probe": probe, "tally": tally, "verify": verify}[sys.argv[1]](*sys.argv[2:]))
