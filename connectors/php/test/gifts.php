<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Scrip\Connector\Answer;

$paidBesideGift = static function (Server $server): void {
    $server->api('/v1/vouchers/TENTH', ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]);
    $server->api('/v1/vouchers/MUG', ['discount' => ['type' => 'UNIT', 'unit_off' => 1, 'unit_type' => 'mug', 'effect' => 'ADD_NEW_ITEMS']]);
    $player = new Player(time() * 1000, static fn (array $request): Answer => $server->shop->send($request, Server::PATIENT_MILLIS));

    $mug = ['id' => 'mug', 'productId' => 'mug', 'quantity' => 1, 'amount' => 700];
    $lines = [['id' => 'pots', 'productId' => 'pot', 'quantity' => 2, 'amount' => 4000], ['id' => 'gift', 'giftOf' => 'MUG'] + $mug];
    $cart = ['id' => 'cart', 'currency' => 'USD', 'lines' => $lines, 'codes' => ['TENTH', 'MUG']];

    $quote = $player->play(['quote' => $cart]);
    $player->play(['settle' => ['id' => '1', 'cartId' => 'cart', 'status' => 'paid', 'discounts' => $quote['discounts'], 'total' => 3600] + $cart]);

    $edit = $player->play(['quote' => ['placed' => true, 'orderId' => '1', 'lines' => [...$lines, $mug]] + $cart]);
    Check::same([array_column($edit['discounts'], 'amount', 'code'), $edit['gifts']], [['TENTH' => 470, 'MUG' => 700], $quote['gifts']]);
};

return [
    "a paid unit of a gift's product gets the order's other discounts" => Server::around($paidBesideGift),
];
