#!/usr/bin/env python3
"""Builds the further names of the cities and regions that places.py wrote. Run it after that; normal builds run neither.

usage: place-names.py <GeoNames' cities500.txt> <CLDR's folder common> <resources folder com/jitrace/app/geo>

city-names.csv.gz has "line of cities.csv.gz, from 0;inhabitants;name;name…", region-names.csv.gz "code;name;name…"
for regions and countries, and region-translations.csv.gz "language;code;name" where the name is not the English one.
"""
import gzip, hashlib, re, sys, unicodedata
from pathlib import Path
from xml.etree import ElementTree

geonames, cldr, out = map(Path, sys.argv[1:4])
INHABITANTS_MIN = 15_000
DEGREES_APART_MAX = 0.25
LANGUAGES_EVERYWHERE = {"zh", "de", "fr", "es", "it", "pt", "ja", "ko", "ar"}
KIND = re.compile(" (Autonomous Community|Province|County|Region|District|Division)$")
# CLDR has the regions that these codes meant before 2015
OUTDATED = re.compile(r"MA-\d\d")


def fold(name):
    return "".join(c for c in unicodedata.normalize("NFKD", name).lower() if c.isalnum())


def distinct(names):
    return ";".join({fold(name): name.replace(";", ",") for name in names if fold(name)}.values())


def write(name, lines):
    (out / name).write_bytes(gzip.compress("".join(line + "\n" for line in lines).encode(), mtime=0))


def cities():
    known, found = {}, {}
    for number, line in enumerate(gzip.open(out / "cities.csv.gz", "rt", encoding="utf-8")):
        name, country, _, lat, lon, *_ = line.split(";")
        known.setdefault((country, fold(name)), []).append((float(lat), float(lon), number))
    rows = [line.split("\t") for line in geonames.open(encoding="utf-8")]
    for row in sorted((row for row in rows if int(row[14]) >= INHABITANTS_MIN), key=lambda row: -int(row[14])):
        # without the codes of airports, and the transcriptions by machine, which are in lower case
        names = [row[1]] + [name for name in row[3].split(",") if not re.fullmatch("[A-Z]{2,3}|[a-z][ -@[-~]*", name)]
        near = [(name != row[1], apart, number) for name in names for lat, lon, number in known.get((row[8], fold(name)), [])
                if (apart := max(abs(lat - float(row[4])), abs(lon - float(row[5])))) < DEGREES_APART_MAX]
        if near:
            found.setdefault(min(near)[2], f"{row[14]};{distinct(names)}")
    return [f"{number};{found[number]}" for number in sorted(found)]


spoken = {country.get("type"): {one.get("type").split("_")[0] for one in country if one.get("officialStatus")}
          for country in ElementTree.parse(cldr / "supplemental/supplementalData.xml").find("territoryInfo")}


def countries():
    names = {}
    for file in sorted((cldr / "main").glob("??.xml")):
        for one in ElementTree.parse(file).iter("territory"):
            if file.stem in LANGUAGES_EVERYWHERE | {"en"} | spoken.get(one.get("type"), set()) and one.get("type") in spoken:
                names.setdefault(one.get("type"), []).append(one.text)
    return [f"{code};{distinct(some)}" for code, some in sorted(names.items())]


def regions():
    rows = [line.split(";") for line in (out / "regions.csv").read_text("utf-8").splitlines()[1:]]
    names = {code: [KIND.sub("", english)] if KIND.search(english) else [] for code, english, *_ in rows}
    for file in sorted((cldr / "subdivisions").glob("*.xml")):
        for one in ElementTree.parse(file).iter("subdivision"):
            code = f"{one.get('type')[:2]}-{one.get('type')[2:]}".upper()
            if code in names and not OUTDATED.fullmatch(code) and file.stem in LANGUAGES_EVERYWHERE | spoken.get(code[:2], set()):
                names[code].append(one.text.rstrip("¹²³"))
    return [f"{code};{distinct(some)}" for code, some in names.items() if some]


def translations():
    english = dict(line.split(";")[:2] for line in (out / "regions.csv").read_text("utf-8").splitlines()[1:])
    for language in sorted(LANGUAGES_EVERYWHERE - {"zh"}):
        for folder in ("subdivisions", "main"):  # the countries of the United Kingdom are in the second
            for one in ElementTree.parse(cldr / folder / f"{language}.xml").iter("subdivision"):
                code, name = f"{one.get('type')[:2]}-{one.get('type')[2:]}".upper(), one.text.rstrip("¹²³").replace(";", ",")
                if english.get(code, name) != name and not OUTDATED.fullmatch(code):
                    yield f"{language};{code};{name}"


write("region-translations.csv.gz", translations())
write("city-names.csv.gz", cities())
write("region-names.csv.gz", regions() + countries())
(out / "places.sha256").write_text(
    "".join(f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n" for file in sorted(out.glob("*.csv*"))), "ascii")
