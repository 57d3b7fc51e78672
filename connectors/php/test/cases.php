<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use RangeException;
use Scrip\Connector\Answer;
use Scrip\Connector\Money;
use Scrip\Connector\Reasons;

return static function (array $cases): array {
    $tests = [];
    $tests['money'] = static function () use ($cases): void {
        foreach ($cases['digits'] + ['EUR' => 2, 'HUF' => 2, 'jpy' => 0] as $currency => $digits) {
            Check::same(Money::digitsOf($currency), $digits, $currency);
        }
        foreach ([...$cases['toMinor'], [1.005, 'EUR', 101], [0.1 + 0.2, 'EUR', 30], [NAN, 'EUR', null], [7, 'EUR', 700]] as [$major, $currency, $want]) {
            try {
                Check::same(Money::toMinor($major, $currency), $want, "$major");
            } catch (RangeException) {
                Check::same(null, $want, "$major");
            }
        }
        foreach ($cases['split'] as [$amount, $weights, $want]) {
            Check::same(Money::split($amount, $weights), $want);
        }
        foreach ($cases['cardShares'] as [$order, $refund, $inMoney, $want]) {
            Check::same(Money::cardShares($order, $refund, $inMoney), $want);
        }
    };
    $tests['amounts come back from units, and shares add up and are less than a cent off'] = static function (): void {
        $seed = (int) (getenv('SCRIP_SEED') ?: 1);
        mt_srand($seed);
        $any = static fn (): int => mt_rand(0, 10 ** mt_rand(0, 9));
        for ($run = 0; $run < 2000; $run++) {
            [$amount, $weights, $currency] = [$any(), [$any(), $any() + 1, $any()], ['EUR', 'JPY', 'KWD'][$run % 3]];
            Check::same(Money::toMinor(Money::toMajor(-$amount, $currency), $currency), -$amount, "seed $seed");
            Check::same(Money::toMinor((float) Money::toMajor($amount, $currency), $currency), $amount, "seed $seed");
            $shares = Money::split($amount, $weights);
            Check::same(array_sum($shares), $amount, "seed $seed");
            foreach ($weights as $at => $weight) {
                Check::same(abs($shares[$at] * array_sum($weights) - $amount * $weight) < array_sum($weights), true, "seed $seed");
            }
        }
    };
    $tests['reasons'] = static function () use ($cases): void {
        foreach ($cases['reasons'] as [$key, $language, $want]) {
            Check::same(Reasons::reason($key, $language), $want);
        }
    };
    foreach ($cases['stories'] as $story) {
        $tests[$story['name']] = static function () use ($story, $cases): void {
            $player = new Player(strtotime($cases['now']) * 1000, static function (array $request, array $step, int $at): Answer {
                $answer = $step['exchanges'][$at]['answer'] ?? null;
                return $answer === null ? Answer::silence('No answer.') : new Answer($answer['status'], $answer['body']);
            });
            foreach (array_filter($story['steps'], static fn (array $step): bool => !isset($step['merchant'])) as $at => $step) {
                $got = $player->play($step);
                Check::same($player->sent, array_column($step['exchanges'], 'request'), "requests of step $at. " . implode(' ', $player->logged));
                Check::same($got, $step['want'] ?? null, "step $at. " . implode(' ', $player->logged));
            }
        };
    }
    return $tests;
};
