"""Converts temperatures."""


def fahrenheit_to_celsius(fahrenheit):
    return (fahrenheit - 32) / 1.8


def celsius_to_fahrenheit(celsius):
    return celsius * 1.8 + 32


def kelvins_to_celsius(kelvins):
    return kelvins - 273.15
