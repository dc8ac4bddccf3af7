"""A shopping cart with one bug, for the first task in the README."""


def total(price: int, quantity: int) -> int:
    """The price of that many pieces."""
    return price + quantity
