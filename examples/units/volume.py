"""Converts US volumes."""


def cups_to_litres(cups):
    return cups * 0.2365882365


def pints_to_litres(pints):
    return pints * 0.473176473


def gallons_to_litres(gallons):
    return gallons * 3.785411784
