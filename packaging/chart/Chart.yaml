apiVersion: v2
name: scrip
description: A cluster of Scrip, the redemption engine for coupons, vouchers and gift cards
home: https://github.com/scrip-engine/scrip
version: 1.7.0
appVersion: v1.7.0
