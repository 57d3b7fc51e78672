- example: Codes apply in the order of entry
  offers:
    - {code: FIVE, gives: 5.00 off the order}
    - {code: TEN, gives: 10% off the order}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - FIVE 5.00 - TEN 9.50 = 85.50
    total 85.50

- example: An exclusive code displaces another code
  offers:
    - {code: FIVE, gives: 5.00 off the order}
    - {code: ONLY, gives: 20% off the order, exclusive: true}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - ONLY 20.00 = 80.00
    total 80.00
    FIVE: exclusion_rules_not_met

- example: An exclusive code gives way to a better sale
  offers:
    - {sale: Shoes, gives: 30% off shoe}
    - {code: ONLY, gives: 20% off the order, exclusive: true}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - Shoes 30.00 = 70.00
    total 70.00
    ONLY: exclusion_rules_not_met

- example: A better exclusive code replaces the sale
  offers:
    - {sale: Shoes, gives: 30% off shoe}
    - {code: ONLY, gives: 40% off the order, exclusive: true}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - ONLY 40.00 = 60.00
    total 60.00
    Shoes: excluded

- example: A card pays what the discounts leave
  offers:
    - {card: CARD, gives: 500.00}
    - {code: TEN, gives: 10% off the order}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - TEN 10.00 - CARD 90.00 = 0.00
    total 0.00
