"""Converts lengths."""


def inches_to_centimetres(inches):
    return inches * 2.54


def feet_to_metres(feet):
    return feet * 0.3048


def miles_to_kilometres(miles):
    return miles * 1.609344
