import unittest

from cart import total


class CartTest(unittest.TestCase):
    def test_three_pieces_cost_three_times_as_much(self):
        self.assertEqual(total(price=5, quantity=3), 15)

    def test_an_empty_cart_is_free(self):
        self.assertEqual(total(price=5, quantity=0), 0)
