"""Converts areas."""


def acres_to_hectares(acres):
    return acres * 0.40468564224


def square_feet_to_square_metres(square_feet):
    return square_feet * 0.09290304


def square_miles_to_hectares(square_miles):
    return square_miles * 258.9988110336
