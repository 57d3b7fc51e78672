- example: Item promotions compete for each unit
  offers:
    - {promotion: Multibuy, gives: 3 for 2 on shoe}
    - {promotion: Fifth, gives: 20% off shoe}
  cart: [4 shoe at 100.00]
  receipt: |
    shoe 400.00 - Multibuy 100.00 - Fifth 20.00 = 280.00
    total 280.00

- example: A percentage can beat a multibuy
  offers:
    - {promotion: Multibuy, gives: 3 for 2 on shoe}
    - {promotion: Forty, gives: 40% off shoe}
  cart: [3 shoe at 100.00]
  receipt: |
    shoe 300.00 - Forty 120.00 = 180.00
    total 180.00
    Multibuy: outbid

- example: Order promotions follow item promotions
  offers:
    - {promotion: Tenth, gives: 10% off the order}
    - {promotion: Caps, gives: 5.00 off cap}
  cart: [2 cap at 20.00]
  receipt: |
    cap 40.00 - Caps 10.00 - Tenth 3.00 = 27.00
    total 27.00

- example: A gift in the cart does not count toward its minimum
  offers:
    - {promotion: Gift, gives: free bag, from: 50.00}
  cart: [1 cap at 20.00, 1 bag at 40.00]
  receipt: |
    cap 20.00 = 20.00
    bag 40.00 = 40.00
    total 60.00
    Gift: order_rules_violated

- example: A gift is free above its minimum
  offers:
    - {promotion: Gift, gives: free bag, from: 50.00}
  cart: [3 cap at 20.00, 1 bag at 40.00]
  receipt: |
    cap 60.00 = 60.00
    bag 40.00 - Gift 40.00 = 0.00
    total 60.00
