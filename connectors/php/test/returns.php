<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

$partlyDiscounted = static function (Server $server): void {
    $discount = ['type' => 'PERCENT', 'percent_off' => 50, 'effect' => 'APPLY_TO_ITEMS'];
    $server->api('/v1/campaigns', [
        'name' => 'Flash',
        'campaign_type' => 'PROMOTION',
        'automatic' => true,
        'limits' => [['scope' => 'per_campaign', 'units' => 2]],
        'promotion' => ['tiers' => [['name' => 'Flash', 'action' => ['discount' => $discount]]]],
    ]);

    $shop = new Player(time() * 1000, static fn (array $request) => $server->shop->send($request, Server::PATIENT_MILLIS));
    $basket = ['currency' => 'USD', 'lines' => [['id' => '1', 'productId' => 'shoe', 'quantity' => 4, 'amount' => 40_000]]];
    $quote = $shop->play(['quote' => ['id' => 'cart', 'automaticPromotions' => true, 'paying' => true] + $basket]);
    $order = ['id' => '17', 'cartId' => 'cart', 'status' => 'paid', 'total' => 30_000, 'discounts' => $quote['discounts']] + $basket;

    foreach (range(4, 0) as $kept) {
        $order['lines'][0]['returned'] = 4 - $kept;
        $shop->play(['settle' => $order]);

        $stored = $server->api('/v1/orders/17');
        $paid = $stored['total_amount'] - ($stored['returned_amount'] ?? 0);
        Check::same([$paid, $stored['total_discount_amount']], [$kept * 7500, $kept * 2500], "$kept kept");
    }
};

$keptCode = static function (Server $server): void {
    $server->api('/v1/vouchers/TEN', ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]);

    $shop = new Player(time() * 1000, static fn (array $request) => $server->shop->send($request, Server::PATIENT_MILLIS));
    $shop->keepCodesOfCancelled = true;

    $basket = ['currency' => 'USD', 'lines' => [['id' => '1', 'productId' => 'shoe', 'quantity' => 1, 'amount' => 10_000]]];
    $quote = $shop->play(['quote' => ['id' => 'cart', 'codes' => ['TEN']] + $basket]);

    foreach (['paid', 'cancelled'] as $status) {
        $shop->play(['settle' => ['id' => '17', 'cartId' => 'cart', 'status' => $status, 'total' => 9000, 'discounts' => $quote['discounts']] + $basket]);
    }

    $stored = $server->api('/v1/orders/17');
    Check::same([$stored['status'], $stored['refunded_amount'], $stored['total_discount_amount']], ['CANCELED', 9000, 1000]);
};

$goodwill = static fn (array $codes) => static function (Server $server) use ($codes): void {
    $server->api('/v1/vouchers/TEN', ['discount' => ['type' => 'AMOUNT', 'amount_off' => 1000]]);

    $shop = new Player(time() * 1000, static fn (array $request) => $server->shop->send($request, Server::PATIENT_MILLIS));
    $basket = ['currency' => 'USD', 'lines' => [['id' => '1', 'productId' => 'shoe', 'quantity' => 2, 'amount' => 10_000]]];
    $quote = $shop->play(['quote' => ['id' => 'cart', 'codes' => $codes] + $basket]);

    $total = 10_000 - 1000 * count($codes);
    $order = ['id' => '17', 'cartId' => 'cart', 'status' => 'paid', 'total' => $total, 'discounts' => $quote['discounts']] + $basket;
    $withShoe = 300 + intdiv($total, 2);

    foreach ([[300, 0, 300], [300, 0, 300], [$withShoe, 0, $withShoe], [300, 1, $withShoe], [300, 2, $total]] as [$amount, $returned, $refunded]) {
        $order['lines'][0]['returned'] = $returned;
        $shop->play(['settle' => ['goodwill' => $amount] + $order]);

        $stored = $server->api('/v1/orders/17');
        Check::same([$stored['paid_amount'], $stored['refunded_amount']], [$total, $refunded], "$amount with $returned returned");
    }
};

$undoneEdits = static function (Server $server): void {
    $shop = new Player(time() * 1000, static fn (array $request) => $server->shop->send($request, Server::PATIENT_MILLIS));

    foreach ([2, 1, 2, 1, 3, 2] as $quantity) {
        $lines = [['id' => '1', 'productId' => 'shoe', 'quantity' => $quantity, 'amount' => $quantity * 5000]];
        $shop->play(['settle' => ['id' => '17', 'status' => 'paid', 'currency' => 'USD', 'total' => $quantity * 5000, 'lines' => $lines]]);

        $stored = $server->api('/v1/orders/17');
        Check::same($stored['paid_amount'] - $stored['refunded_amount'], $quantity * 5000, "$quantity shoes");
    }
};

$groceries = static function (Server $server): void {
    $server->api('/v1/vouchers/KILO', ['discount' => ['type' => 'FIXED', 'fixed_amount' => 1800, 'effect' => 'APPLY_TO_ITEMS']]);

    $shop = new Player(time() * 1000, static fn (array $request) => $server->shop->send($request, Server::PATIENT_MILLIS));
    $basket = ['currency' => 'USD', 'lines' => [
        ['id' => '1', 'productId' => 'cheese', 'quantity' => 2.5, 'amount' => 6000],
        ['id' => '2', 'productId' => 'empties', 'quantity' => 3, 'amount' => -330],
    ]];
    $quote = $shop->play(['quote' => ['id' => 'cart', 'codes' => ['KILO']] + $basket]);
    $order = ['id' => '17', 'cartId' => 'cart', 'status' => 'paid', 'total' => 4170, 'discounts' => $quote['discounts']] + $basket;

    foreach ([[0, 4170], ['0.350', 3540], [0.5, 3270]] as [$returned, $toPay]) {
        $order['lines'][0]['returned'] = $returned;
        $shop->play(['settle' => $order]);

        $stored = $server->api('/v1/orders/17');
        Check::same($stored['total_amount'] - ($stored['returned_amount'] ?? 0), $toPay, "$returned kg returned");
    }
};

return [
    'weighed goods and a returned deposit are sold and returned' => Server::around($groceries),
    'an order without codes follows edits that undo each other' => Server::around($undoneEdits),
    'goodwill is recorded once, and lowered if its goods come back: no code' => Server::around($goodwill([])),
    'goodwill is recorded once, and lowered if its goods come back: a code' => Server::around($goodwill(['TEN'])),
    "each return of a partly discounted line takes the shop's average" => Server::around($partlyDiscounted),
    'keepCodesOfCancelled keeps a code used, although Scrip rolls back the cancellation' => Server::around($keptCode),
];
