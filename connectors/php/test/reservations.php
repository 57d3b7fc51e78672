<?php

// Reservations during and after an outage: expiry, lost responses and the circuit breaker.

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Scrip\Connector\Answer;
use Scrip\Connector\Scrip;

$cart = ['id' => 'cart', 'currency' => 'USD', 'codes' => ['FLASH'], 'lines' => [['id' => '1', 'productId' => 'pot', 'quantity' => 1, 'amount' => 6000]]];
$voucher = ['type' => 'DISCOUNT_VOUCHER', 'discount' => ['type' => 'PERCENT', 'percent_off' => 10], 'redemption' => ['quantity' => 20]];
$down = static fn (): Player => new Player(0, static fn (): Answer => Answer::silence('Down.'));
$connected = static fn (Server $server): Player => new Player(0, static function (array $request, array $step) use ($server): Answer {
    $response = $server->shop->send($request, Server::PATIENT_MILLIS);
    return isset($step['fault']) ? Answer::silence('Lost.') : $response;
});

$expiry = static function (Server $server) use ($cart, $voucher, $down, $connected): void {
    $server->api('/v1/campaigns', ['name' => 'Minute', 'session_ttl_max' => 60, 'voucher' => $voucher]);
    $server->api('/v1/vouchers/FLASH', ['campaign' => 'Minute']);
    $last = $connected($server)->scrip()->quote($cart);
    $only = static fn (string $limited): callable => static fn (string $code): bool => $code === $limited;
    foreach ([[null, 59_999, 1], [null, 60_000, 0], [false, 60_000, 1], [$only('FLASH'), 60_000, 0], [$only('OTHER'), 60_000, 1]] as [$policy, $now, $want]) {
        $player = $down();
        $options = ['log' => $player->scrip()->log, 'now' => static fn (): int => $now] + ($policy === null ? [] : ['requireReservation' => $policy]);
        $scrip = new Scrip($player, $player->values, ...$options);
        Check::same(count($scrip->quote($cart, $last)['discounts']), $want);
        Check::same(count($scrip->quote(['placed' => true] + $cart, $last)['discounts']), 1, 'a placed order keeps its codes');
    }
};

$lost = static function (Server $server) use ($cart, $voucher, $connected): void {
    $server->api('/v1/vouchers/FLASH', $voucher);
    $reserved = static fn (): int => $server->api('/v1/vouchers/FLASH')['redemption']['locked_quantity'];
    $player = $connected($server);
    foreach ([['quote' => ['codes' => []] + $cart], ['settle' => ['cartId' => 'cart', 'status' => 'paid', 'total' => 6000] + $cart]] as $step) {
        $player->play(['quote' => $cart, 'fault' => 'lost']);
        Check::same($reserved(), 1);
        $player->play($step);
        Check::same($reserved(), 0);
    }
};

$beyond = static function (Server $server) use ($cart, $connected): void {
    $player = $connected($server);
    $order = ['status' => 'paid', 'total' => 5400, 'discounts' => [['code' => 'GONE', 'amount' => 600, 'lines' => [1 => 600], 'shipping' => 0]]] + $cart;
    $player->play(['settle' => $order]);
    $player->play(['settle' => $order]);
    Check::same(count(preg_grep('/GONE/', $player->logged)), 1);
};

$backoff = static function () use ($cart, $down): void {
    $player = $down();
    $requestsAfter = static function (int $millis) use ($player, $cart): int {
        $player->clock += $millis;
        $player->sent = [];
        $player->scrip()->quote($cart);
        return count($player->sent);
    };
    Check::same(array_map($requestsAfter, [0, 0, 0]), [1, 1, 1]);
    foreach ([1000, 2000, 4000, 8000, 16_000, ...array_fill(0, 70, 30_000)] as $pause) {
        Check::same([$requestsAfter($pause - 1), $requestsAfter(1)], [0, 1], "$pause ms");
    }
};

return [
    'requireReservation keeps a discount during an outage only while it is reserved' => Server::around($expiry),
    'a reservation whose response was lost ends with the next quote, or with the order' => Server::around($lost),
    'a sale beyond the limit is logged once' => Server::around($beyond),
    'the circuit breaker probes after one second and backs off to pauseMs' => $backoff,
];
