<?php

// Without this a shop's float, or its slip, is taken for an outage: shoppers try again, and orders wait for ever.

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Scrip\Connector\Answer;
use Scrip\Connector\MemoryStore;
use Scrip\Connector\Money;
use Scrip\Connector\Outbox;

$line = ['id' => '1', 'productId' => 'pot', 'quantity' => 2, 'amount' => 4000];
$cart = ['id' => 'c', 'currency' => 'USD', 'lines' => [$line], 'codes' => ['TEN']];
$order = ['id' => '7', 'status' => 'paid', 'total' => 4000] + $cart;
$wrongBaskets = [
    'lines[0].amount must be a whole number, but is 1998.9999999999998' => ['lines' => [['amount' => 19.99 * 100] + $line]],
    "lines[0].amount must be a whole number, but is '20.00'" => ['lines' => [['amount' => '20.00'] + $line]],
    'lines[0].amount must be a whole number, but is NAN' => ['lines' => [['amount' => NAN] + $line]],
    'lines[0].amount must be a whole number, but is 1.0E+30' => ['lines' => [['amount' => 1e30] + $line]],
    'lines[0].quantity must be 0 or more, but is -1' => ['lines' => [['quantity' => -1] + $line]],
    'lines[0].productId is missing' => ['lines' => [['productId' => null] + $line]],
    'lines[0] must be an array, but is stdClass' => ['lines' => [(object) $line]],
    'lines has the id 1 twice' => ['lines' => [$line, ['id' => 1] + $line]],
    'shipping must be a whole number, but is 4.9' => ['shipping' => 4.9],
    "currency must be three letters, such as EUR, but is '€'" => ['currency' => '€'],
    'customer.email must be a string, but is false' => ['customer' => ['email' => false]],
    "id must be a non-empty string, but is ''" => ['id' => ''],
];

$taken = static function (Server $server): void {
    $server->api('/v1/vouchers/12345', ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]);
    $server->api('/v1/vouchers/CARD', ['gift' => ['amount' => 500]]);
    $player = new Player(time() * 1000, static fn (array $request): Answer => $server->shop->send($request, Server::PATIENT_MILLIS));
    $lines = [
        3 => ['id' => 1, 'productId' => 42, 'quantity' => '2', 'amount' => round(19.99 * 100)],
        5 => ['id' => 2, 'productId' => 'tea', 'quantity' => 1.0, 'amount' => '1001'],
    ];
    $cart = ['id' => 17, 'currency' => 'usd', 'shipping' => '490', 'lines' => $lines, 'codes' => [12345], 'customer' => null];
    $quote = $player->scrip()->quote($cart);
    Check::same([$quote['discounts'][0]['lines'], $quote['refused']], [[1 => 200, 2 => 100], []]);
    Check::same($player->scrip()->holdCard($cart, ['code' => 'CARD', 'due' => 3190.0])['payment']['amount'], 500);
    $player->scrip()->release('17:card:' . $player->scrip()->holdCard($cart, ['code' => 'CARD', 'due' => '3190'])['payment']['id']);

    $order = ['cartId' => 17, 'status' => 'paid', 'total' => 3190.0, 'discounts' => $quote['discounts'], 'cards' => [['code' => 'CARD', 'amount' => '500']]] + $cart;
    Check::same(Money::cardShares($order, 319), [50]);
    $both = static fn (): array => [$server->api('/v1/vouchers/12345')['redemption']['redeemed_quantity'], $server->api('/v1/vouchers/CARD')['gift']['balance']];
    Check::same([$player->play(['settle' => ['id' => '17'] + $order])['state'], $both()], ['settled', [1, 0]]);
    Check::same([$player->play(['settle' => ['id' => '17', 'status' => 'canceled', 'total' => 0.5]])['state'], $both()], ['settled', [0, 500]]);
    Check::same($player->logged, []);
};

$wrongCarts = static function () use ($cart, $wrongBaskets): void {
    foreach ($wrongBaskets + ['codes[1] must be a string, but is array' => ['codes' => ['TEN', []]]] as $cause => $fields) {
        $player = new Player(0, static fn (): Answer => Answer::silence('No answer.'));
        $want = ['code' => 'TEN', 'key' => 'wrong_input', 'message' => 'This code cannot be used for this order.', 'passing' => false, 'cause' => "cart.$cause"];
        $quote = $player->scrip()->quote($fields + $cart);
        Check::same([$quote['discounts'], $quote['refused'], $player->logged], [[], [$want], ["Scrip: invalid input: cart.$cause."]]);
        Check::same($player->scrip()->holdCard($fields + $cart, ['code' => 'TEN', 'due' => 1]), ['ok' => false, 'refusal' => $want]);
        Check::same($player->sent, []);
    }
    Check::same($player->scrip()->holdCard($cart, ['code' => 'CARD', 'due' => 34.9])['refusal']['cause'], 'card.due must be a whole number, but is 34.9');
    Check::same($player->scrip()->holdCard($cart, [])['refusal']['cause'], 'card.code is missing');
};

$wrongOrders = static function () use ($order, $line, $wrongBaskets): void {
    $wrong = array_combine(array_map(static fn (string $cause): string => "order.$cause", array_keys($wrongBaskets)), $wrongBaskets) + [
        "order.status must be one of open, placed, paid, fulfilled, cancelled, but is 'shipped'" => ['status' => 'shipped'],
        'order.status is missing' => ['status' => null],
        'order.total must be a whole number, but is 39.99' => ['total' => 39.99],
        'order.cards[0].code is missing' => ['cards' => [['amount' => 5]]],
        'order.cards[0].refunded is 6, but must be from 0 to 5' => ['cards' => [['code' => 'CARD', 'amount' => 5, 'refunded' => 6]]],
        'the returned quantity of line 1 is 3, but must be from 0 to 2' => ['lines' => [['returned' => 3] + $line]],
        'order.discounts[0].lines[1] must be a whole number, but is 0.5' => ['discounts' => [['code' => 'TEN', 'amount' => 1, 'lines' => [1 => 0.5], 'shipping' => 0]]],
    ];
    foreach ($wrong as $cause => $fields) {
        $player = new Player(0, static fn (): Answer => new Answer(200, []));
        $store = new MemoryStore();
        $outbox = new Outbox($player->scrip(), $store, $player);
        $player->order = $fields + $order;
        $store->mark('7');
        Check::same([$outbox->drain(), $player->sent], [['settled' => 0, 'waiting' => 0, 'refused' => 1], []], $cause);
        Check::same(array_slice($store->get('7')->describe(), 0, 2), ['state' => 'attention', 'problem' => "The order data is invalid: $cause."]);
        $player->order = $order;
        $store->mark('7');
        Check::same([$outbox->drain()['settled'], $store->get('7')->problem], [1, null], 'it is mended');
    }
};

return [
    'whole floats, numbers as texts, "canceled" and a card without an id are taken' => Server::around($taken),
    'a wrong cart is refused with its cause, and Scrip is not asked' => $wrongCarts,
    'a wrong order is refused with its cause, until the shop mends it' => $wrongOrders,
];
