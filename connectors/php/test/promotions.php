<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Scrip\Connector\Answer;

$savings = static function (array $discounts): array {
    $names = array_map(static fn (array $discount): string => $discount['promotion']['name'] ?? $discount['code'], $discounts);

    return array_combine($names, array_column($discounts, 'amount'));
};

$promote = static function (Server $server): void {
    $onItems = ['type' => 'PERCENT', 'effect' => 'APPLY_TO_ITEMS'];
    $discounts = [
        'Kitchen' => $onItems + ['percent_off' => 10, 'applicable_to' => [['source_id' => 'pot'], ['source_id' => 'tea']]],
        'Pots' => $onItems + ['percent_off' => 20, 'applicable_to' => [['source_id' => 'pot']]],
        'Mug' => ['type' => 'UNIT', 'unit_off' => 1, 'unit_type' => 'mug', 'effect' => 'ADD_NEW_ITEMS'],
    ];

    foreach ($discounts as $name => $discount) {
        $promotion = ['tiers' => [['name' => $name, 'action' => ['discount' => $discount]]]];
        $server->api('/v1/campaigns', ['name' => $name, 'campaign_type' => 'PROMOTION', 'automatic' => true, 'promotion' => $promotion]);
    }

    $server->api('/v1/vouchers/TEN', ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]);
};

$lifecycle = static function (Server $server) use ($savings, $promote): void {
    $promote($server);
    $player = new Player(time() * 1000, static fn (array $request, array $step): Answer => (
        isset($step['fault']) ? Answer::silence('No answer.') : $server->shop->send($request, Server::PATIENT_MILLIS)
    ));

    // Enough lines for the sparse form of a sale.
    $line = static fn (string $id, int $amount = 100, int $quantity = 1): array => ['id' => $id, 'productId' => $id, 'quantity' => $quantity, 'amount' => $amount];
    $lines = [$line('pot', 6000, 2), $line('tea', 1000), ...array_map($line, range('a', 'j'))];
    $cart = ['id' => 'cart', 'currency' => 'USD', 'lines' => $lines, 'codes' => ['ten'], 'automaticPromotions' => true];

    $gifts = $player->play(['quote' => ['codes' => []] + $cart])['gifts'];
    Check::same(array_column($gifts, 'quantity', 'id'), ['mug' => 1], implode(' ', $player->logged));
    $cart['lines'][] = $line('mug', 700) + ['giftOf' => $gifts[0]['code']];

    $expected = ['Pots' => 1200, 'Kitchen' => 100, 'Mug' => 700, 'ten' => 670];
    $quote = $player->play(['quote' => ['paying' => true] + $cart]);
    Check::same($savings($quote['discounts']), $expected);

    $kept = $player->play(['quote' => $cart, 'fault' => 'away']);
    Check::same([$kept['source'], $savings($kept['discounts'])], ['last', $expected], 'outage');

    $edit = ['placed' => true, 'orderId' => '1'] + $cart;
    $edit['lines'][0] = $line('pot', 9000, 3);
    Check::same($savings($player->play(['quote' => $edit])['discounts']), $expected, 'an unknown order keeps its prices');

    $order = ['id' => '1', 'cartId' => 'cart', 'status' => 'paid', 'discounts' => $quote['discounts'], 'total' => 6030] + $cart;
    $row = $player->play(['settle' => $order]);
    Check::same([$row['state'], $savings($row['codes'])], ['settled', $expected], implode(' ', $player->logged));
    Check::same($savings($player->play(['quote' => $edit])['discounts']), ['Pots' => 1800, 'ten' => 910] + $expected, 'edit');

    $server->api('/v1/campaigns/Mug', null, 'DELETE');
    $ended = $player->play(['quote' => $edit]);
    Check::same([$ended['source'], $ended['gifts']], ['scrip', $gifts], 'the gift of a deleted promotion');

    $order['lines'][0]['returned'] = 1;
    $player->play(['settle' => $order]);
    $recorded = $server->api('/v1/orders/1');
    Check::same($recorded['total_amount'] - $recorded['returned_amount'], 6030 - 2160, 'return');

    $player->play(['settle' => ['status' => 'cancelled'] + $order]);
    Check::same($server->api('/v1/orders/1')['total_discount_amount'] ?? 0, 0, 'cancellation');
};

$pot = ['id' => 'cart', 'currency' => 'USD', 'lines' => [['id' => '1', 'productId' => 'pot', 'quantity' => 1, 'amount' => 2000]], 'automaticPromotions' => true];

$giftsAndNames = static function (Server $server) use ($savings, $promote, $pot): void {
    $promote($server);
    $server->api('/v1/campaigns', [
        'name' => 'Stock', 'display_names' => ['de' => 'Topfwoche', 'en' => 'Pot week'], 'campaign_type' => 'PROMOTION', 'automatic' => true,
        'promotion' => ['tiers' => [['name' => 'Stock', 'action' => ['discount' => ['type' => 'AMOUNT', 'amount_off' => 100]]]]],
    ]);

    $player = new Player(time() * 1000, static fn (array $request, array $step): Answer => (
        isset($step['unfinalized'], $request['body']['options']['unavailable_gifts'])
            ? new Answer(400, ['key' => 'not_supported', 'field' => 'options.unavailable_gifts'])
            : $server->shop->send($request, Server::PATIENT_MILLIS)
    ));
    $cart = ['unavailableGifts' => ['mug']] + $pot;

    $older = $player->play(['quote' => $cart, 'unfinalized' => true]);
    Check::same([$older['source'], array_column($older['gifts'], 'id')], ['scrip', ['mug']], 'unfinalized');

    $expected = ['Pots' => 400, 'Topfwoche' => 100];
    $quote = $player->play(['quote' => $cart, 'language' => 'de']);
    Check::same([$savings($quote['discounts']), $quote['gifts']], [$expected, []]);

    $player->play(['settle' => ['id' => '1', 'status' => 'paid', 'discounts' => $quote['discounts'], 'total' => 1500] + $pot]);
    $edit = $player->play(['quote' => ['placed' => true, 'orderId' => '1'] + $cart, 'unfinalized' => true]);
    Check::same([$edit['source'], $savings($edit['discounts'])], ['scrip', $expected], 'edit in English');
};

$browsing = static function (Server $server) use ($pot): void {
    $player = new Player(time() * 1000, static fn (array $request, array $step): Answer => (
        isset($step['fault']) ? Answer::silence('No answer.') : $server->shop->send($request, Server::PATIENT_MILLIS)
    ));
    $paying = ['paying' => true] + $pot;

    $hasSession = [];
    foreach ([[], ['quote' => $paying, 'fault' => 'away'], ['fault' => 'away'], [], []] as $step) {
        $player->play($step + ['quote' => $pot]);
        $hasSession[] = isset($player->sent[0]['body']['session']);
    }
    Check::same($hasSession, [false, true, true, true, false], 'sessions');

    $slow = new Player(time() * 1000, static fn (array $request): Answer => (
        isset($request['body']['session']) ? $server->shop->send($request, Server::PATIENT_MILLIS) : Answer::silence('No answer.')
    ));
    for ($attempt = 0; $attempt < 4; $attempt++) {
        $slow->scrip()->quote($pot);
    }
    Check::same([count($slow->sent), $slow->scrip()->quote($paying)['source']], [3, 'scrip'], 'circuit breakers');
};

return [
    'promotions survive an outage, and are sold, recalculated, returned and rolled back' => Server::around($lifecycle),
    'promotions leave out unavailable gifts, and have their display names' => Server::around($giftsAndNames),
    'browsing has no session, and does not pause checkouts' => Server::around($browsing),
];
