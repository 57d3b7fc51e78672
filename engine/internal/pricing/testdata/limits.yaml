- example: A unit limit grants what remains
  offers:
    - {promotion: Flash, gives: 50% off shoe, units: 2}
    - {promotion: Tenth, gives: 10% off shoe}
  cart: [3 shoe at 100.00]
  receipt: |
    shoe 300.00 - Flash 100.00 - Tenth 10.00 = 190.00
    total 190.00

- example: A budget can be used up exactly
  offers:
    - {code: TEN, gives: 10% off the order, budget: 10.00}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - TEN 10.00 = 90.00
    total 90.00

- example: A budget never grants part of a discount
  offers:
    - {code: TEN, gives: 10% off the order, budget: 9.99}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 = 100.00
    total 100.00
    TEN: budget_exceeded

- example: The next best promotion replaces one without budget
  offers:
    - {promotion: Half, gives: 50% off shoe, budget: 20.00}
    - {promotion: Tenth, gives: 10% off shoe}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - Tenth 10.00 = 90.00
    total 90.00
    Half: exhausted

- example: A reported sale keeps the shop's amount
  offers:
    - {code: TEN, gives: 10% off the order, reported: 12.00}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - TEN 12.00 = 88.00
    total 88.00

- example: A reported amount beyond its budget is not redeemed, and not paid either
  offers:
    - {code: TEN, gives: 10% off the order, budget: 5.00, reported: 10.00}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 = 100.00
    over the limit 10.00
    total 90.00
    TEN: budget_exceeded

- example: A promotion can lower a code's discount to its budget
  offers:
    - {promotion: Half, gives: 50% off shoe}
    - {code: TEN, gives: 10% off the order, budget: 5.00}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - Half 50.00 - TEN 5.00 = 45.00
    total 45.00

- example: Such a code still does not join an exclusive promotion
  offers:
    - {promotion: Half, gives: 50% off shoe, exclusive: true}
    - {code: TEN, gives: 10% off the order, budget: 5.00}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - Half 50.00 = 50.00
    total 50.00
    TEN: exclusion_rules_not_met
