- example: A code applies to the sale price
  offers:
    - {sale: Shoes, gives: 30% off shoe}
    - {code: TEN, gives: 10% off the order}
  cart: [1 shoe at 100.00, 1 cap at 20.00]
  receipt: |
    shoe 100.00 - Shoes 30.00 - TEN 7.00 = 63.00
    cap 20.00 - TEN 2.00 = 18.00
    total 81.00

- example: A unit gets only its best sale
  offers:
    - {sale: Everything, gives: "20% off shoe, cap"}
    - {sale: Caps, gives: cap for 15.00}
  cart: [1 shoe at 100.00, 2 cap at 20.00]
  receipt: |
    shoe 100.00 - Everything 20.00 = 80.00
    cap 40.00 - Caps 10.00 = 30.00
    total 110.00

- example: Each unit is rounded as on its page
  offers:
    - {sale: Laces, gives: 30% off lace}
  cart: [10 lace at 0.95]
  receipt: |
    lace 9.50 - Laces 2.90 = 6.60
    total 6.60

- example: A minimum counts sale prices
  offers:
    - {sale: Shoes, gives: 30% off shoe}
    - {promotion: Spend, gives: 10.00 off the order, from: 100.00}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 - Shoes 30.00 = 70.00
    total 70.00
    Spend: order_rules_violated

- example: A code can leave out sale items
  offers:
    - {sale: Shoes, gives: 30% off shoe}
    - {code: TEN, gives: 10% off the order, not_on_sale_items: true}
  cart: [1 shoe at 100.00, 1 cap at 20.00]
  receipt: |
    shoe 100.00 - Shoes 30.00 = 70.00
    cap 20.00 - TEN 2.00 = 18.00
    total 88.00

- example: A multibuy applies on top of a sale
  offers:
    - {sale: Socks, gives: 50% off sock}
    - {promotion: Multibuy, gives: 3 for 2 on sock}
  cart: [3 sock at 10.00]
  receipt: |
    sock 30.00 - Socks 15.00 - Multibuy 5.00 = 10.00
    total 10.00

- example: An ended sale gives nothing
  offers:
    - {sale: Shoes, gives: 30% off shoe, ended: true}
  cart: [1 shoe at 100.00]
  receipt: |
    shoe 100.00 = 100.00
    total 100.00
    Shoes: voucher_expired
