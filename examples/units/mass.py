"""Converts masses."""


def ounces_to_grams(ounces):
    return ounces * 28.349523125


def pounds_to_kilograms(pounds):
    return pounds * 0.45359237


def stones_to_kilograms(stones):
    return stones * 6.35029318
