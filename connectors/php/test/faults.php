<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Closure;
use Scrip\Connector\Answer;
use Scrip\Connector\Curl;
use Scrip\Connector\MemoryStore;
use Scrip\Connector\Outbox;

// Arrays cannot tell an empty object from an empty list, so only the real server shows that the JSON is right.
$stories = static function (Server $server, array $cases): void {
    foreach ($cases['stories'] as $story) {
        foreach ($story['vouchers'] as $code => $body) {
            $server->api("/v1/vouchers/$code", $body);
        }
        $player = new Player(strtotime($cases['now']) * 1000, static function (array $request, array $step) use ($server): Answer {
            $fault = $step['fault'] ?? null;
            $answer = $fault === 'away' ? null : $server->shop->send($request, Server::PATIENT_MILLIS);
            $writes = $request['method'] !== 'GET' && !isset($request['body']['dry']);
            return $answer === null || ($fault === 'lost' && $writes) ? Answer::silence('No answer.') : $answer;
        });
        foreach ($story['steps'] as $at => $step) {
            $merchant = $step['merchant'] ?? null;
            $got = $merchant ? $server->api($merchant['path'], $merchant['body'] ?? null, $merchant['method'] ?? null) : $player->play($step);
            if (isset($merchant['has'])) {
                Check::same(Check::partLike($got, $merchant['has']), $merchant['has'], "{$story['name']}, step $at");
            } elseif (!$merchant) {
                Check::same(Check::withoutWording($got), Check::withoutWording($step['want'] ?? null), "{$story['name']}, step $at");
            }
        }
    }
};

$storm = static function (Server $server): void {
    $server->api('/v1/vouchers/STORM', ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]);
    $pot = ['id' => '0', 'productId' => 'pot', 'quantity' => 1, 'amount' => 6000, 'metadata' => []];
    $cart = ['id' => 'storm', 'currency' => 'USD', 'lines' => [$pot], 'codes' => ['STORM'], 'metadata' => []];
    $player = new Player(time() * 1000, static fn (mixed ...$asked): Answer => $server->shop->send($asked[0], $asked[3]));
    $scrip = $player->scrip();
    $last = $scrip->quote($cart);
    Check::same([$scrip->quote($cart)['discounts'][0]['amount'], count($player->sent)], [600, 1], 'one request asks once');

    $server->signal(SIGSTOP);
    [$player->sent, $player->timeoutMs] = [[], 300];
    for ($request = 0; $request < 5; $request++) {
        $scrip = $player->scrip();
        $last = $scrip->quote(['codes' => ['STORM', "\xff", 'NEW']] + $cart, $scrip->quote($cart, $last));
        Check::same([$last['source'], $last['discounts'][0]['lines'], array_column($last['refused'], 'key')], ['last', [600], ['unchecked', 'not_found']]);
    }
    Check::same(count($player->sent), 3, 'three requests wait once each, and then none');

    $server->kill();
    $player->order = ['id' => 'storm', 'cartId' => 'storm', 'status' => 'paid', 'discounts' => $last['discounts'], 'total' => 5400] + $cart;
    $store = new MemoryStore();
    $outbox = new Outbox($player->scrip(), $store, $player);
    Check::same([$outbox->reconcile(), $outbox->drain()], [1, ['settled' => 0, 'waiting' => 1, 'refused' => 0]]);
    $server->start();
    $outbox->retry('storm');
    Check::same($outbox->drain(), ['settled' => 1, 'waiting' => 0, 'refused' => 0]);
    Check::same([$server->api('/v1/orders/storm')['total_amount'], $server->api('/v1/vouchers/STORM')['redemption']['redeemed_quantity']], [5400, 1]);

    [$player->clock, $player->timeoutMs] = [$player->clock + 30_000, Server::PATIENT_MILLIS];
    Check::same($player->scrip()->quote(['id' => 'next'] + $cart)['refused'][0]['key'], 'quantity_exceeded', 'the pause is over');
};

$wrong = static function (): void {
    $line = ['id' => '1', 'productId' => 'pot', 'quantity' => 1, 'amount' => 6000];
    $cart = ['id' => 'wrong', 'currency' => 'USD', 'lines' => [$line], 'codes' => ['X']];
    $tooMuch = ['id' => 'X', 'status' => 'APPLICABLE', 'result' => ['discount' => []], 'order' => ['items' => [['total_applied_discount_amount' => 6001]]]];
    $answers = [new Answer(200, []), new Answer(200, ['redeemables' => 7]), new Answer(200, ['redeemables' => [$tooMuch]]), new Answer(502, [])];
    $answers[] = (new Curl('', '', ''))->send(['method' => 'GET', 'path' => '/'], 1);
    foreach ($answers as $answer) {
        $player = new Player(0, static fn (): Answer => $answer);
        Check::same([$player->scrip()->quote($cart)['refused'][0]['key'], count($player->logged)], ['unchecked', 1]);
    }
};

return static function (array $cases) use ($stories, $storm, $wrong): array {
    $served = static fn (Closure $test): Closure => Server::around($test, $cases);
    return [
        'a wrong answer leaves the code unchecked, and nothing throws' => $wrong,
        'the stories end the same with the real server' => Server::around($stories, $cases),
        'up, standing still, killed, back: the customer keeps her discount, and it is redeemed once' => $served($storm),
        'the examples of the README print what their comments say' => Server::around(Readme::run(...), __DIR__ . '/..'),
    ];
};
