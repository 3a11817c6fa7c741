"""Writes asking_phi.csv: the level of a question that stays unanswered, after sixteen that were answered.

Computes the formulas of docs/design/detector.md from their text, in double precision.
Needs nothing but Python:

    python3 asking_phi.py > asking_phi.csv
"""

from math import log2, log10, sqrt

FIRST_ANSWER_MS = 64  # A 64th of it, the first bin, is a millisecond wide.
ANSWERED_MS = [t - 0.5 for t in (1, 1, 2, 2, 2, 3, 3, 4, 5, 6, 8, 11, 16, 23, 40, 64)]
BINS = 26
# Lower edges in milliseconds: half octaves up to 8 times the first answer, then octaves.
EDGES = [0.0] + [2 ** (half / 2) for half in range(18)] + [2.0**octave for octave in range(9, 16)]
# Without experience, nothing is suspected before the first bin that is beyond the first answer as a whole.
COLD_BIN = next(b for b in range(BINS) if EDGES[b] > FIRST_ANSWER_MS)


def bin_of(ms):
    return max(b for b in range(BINS) if EDGES[b] <= ms)


def at_risk(memory):
    """How many were at least as late as each edge, after the sixteen have faded once."""
    counts = [0.0] * BINS
    for ms in ANSWERED_MS:
        counts[bin_of(ms)] += 1 - len(ANSWERED_MS) / memory
    return [sum(counts[b:]) for b in range(BINS)]


def slow_shares():
    risk = at_risk(100_000)
    weight = risk[0] / (risk[0] + 50)
    shares, shape = [], 2**-0.5
    for b in range(BINS):
        half_octaves = 1 if b < 19 else 2
        if b == 19:
            shape **= 2
        cold = 1.0 if b < COLD_BIN else 2 ** (-1.5 * half_octaves)
        prior = weight * shape + (1 - weight) * cold
        if b == BINS - 1:
            return shares + [prior]
        shares.append((risk[b + 1] + 5 * prior) / (risk[b] + 5))
        # Between Pareto tails of index 1.5 and 1.
        shape = min(max(shares[-1], 2 ** (-0.75 * half_octaves)), 2 ** (-0.5 * half_octaves))


def uncorrected(ms):
    slow, fast = slow_shares(), at_risk(400)
    phi = 0.0
    for b in range(BINS - 1):
        decades = -log10((fast[b + 1] + 15 * slow[b]) / (fast[b] + 15))
        if ms < EDGES[b + 1]:
            steepest = log10(2) / (2 if b < 19 else 1)
            part = (ms - EDGES[b]) / (EDGES[b + 1] - EDGES[b])
            return phi + part * min(decades, steepest)
        phi += decades
    octaves = int(log2(ms / EDGES[-1]))
    part = octaves + ms / EDGES[-1] / 2**octaves - 1
    return phi + part * -log10(slow[-1])


def corrected(phi):
    """Each of the sixteen has lowered the knot of level k by its step times 10^-k."""
    below = 0.0
    for half in range(1, 13):
        level = half / 2
        step = 0.1 * min(1.0, 10 ** ((level - 3) / 2))
        knot = level - len(ANSWERED_MS) * step * 10**-level
        if phi <= knot:
            return level - 0.5 + 0.5 * (phi - below) / (knot - below)
        below = knot
    return 6 + phi - below


print("waited_us,phi")
for n in range(48):
    waited_us = round(300 * sqrt(2) ** (n * 0.9) * 1.01)
    print(f"{waited_us},{corrected(uncorrected(waited_us / 1000)):.9f}")
