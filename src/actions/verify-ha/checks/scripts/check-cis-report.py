"""Turns the log of kube-bench into lines: the totals, then each failed control and its fix. Any other log stays as it is."""
import json
import sys

with open(sys.argv[1], encoding="utf8", errors="replace") as file:
    log = file.read()


def one_line(text):
    return " ".join(text.split())


def lines_of(report):
    totals = {name: report["Totals"].get("total_" + name, 0) for name in ("pass", "fail", "warn")}
    yield "TOTAL %d: %d passed, %d failed, %d to check by hand" % (sum(totals.values()), *totals.values())
    results = [one for part in report["Controls"] for group in part.get("tests") or [] for one in group["results"]]
    for one in results:
        if one["status"] == "FAIL":
            yield "FAIL %s %s" % (one["test_number"], one_line(one["test_desc"]))
            yield "FIX %s %s" % (one["test_number"], one_line(one.get("remediation", "")))


# Warnings may come first.
start = log.find('{"Controls"')
try:
    print("\n".join(lines_of(json.JSONDecoder().raw_decode(log[start:])[0])) if start >= 0 else log)
except ValueError:
    print(log[-2000:])
