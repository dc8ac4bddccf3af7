"""Converts pressures."""


def bars_to_pascals(bars):
    return bars * 100_000


def atmospheres_to_pascals(atmospheres):
    return atmospheres * 101_325


def torrs_to_pascals(torrs):
    return torrs * 101_325 / 760
