from math import log

def mix(z):  # SplitMix64
    z = (z + 0x9E3779B97F4A7C15) % 2**64
    z = (z ^ z >> 30) * 0xBF58476D1CE4E5B9 % 2**64
    z = (z ^ z >> 27) * 0x94D049BB133111EB % 2**64
    return z ^ z >> 31

def digest(data):  # FNV-1a, then mixed
    h = 0xCBF29CE484222325
    for byte in data:
        h = (h ^ byte) * 0x100000001B3 % 2**64
    return mix(h ^ len(data))

def replicas(key, weights):  # the owner comes first
    def cost(name):
        u = ((mix(digest(key) ^ digest(name.encode())) >> 12) + 0.5) / 2**52
        return -log(u) / weights[name], name
    return sorted((name for name in weights if weights[name] > 0), key=cost)

assert replicas(b"user/7", {"a": 1, "b": 1, "c": 2, "d": 5}) == ["d", "c", "a", "b"]
