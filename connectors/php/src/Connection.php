<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** What a page for staff says about the connection. Each finding says what to do. */
final class Connection
{
    private const CHECK_MILLIS_MAX = 3000;
    private const MAKE_KEY = 'Run `scrip keys shop` on the server of Scrip, and put its three lines into the environment of the shop.';

    /**
     * @param list<string> $currencies those that the shop sells in
     * @param int $timeoutMs how long a checkout waits
     * @return array{ok: bool, findings: list<array{level: 'error'|'warning', key: string, text: string}>} ok: no finding is an error
     */
    public static function check(Transport $transport, array $currencies, int $timeoutMs = 300): array
    {
        $began = hrtime(true);
        $project = $transport->send(['method' => 'GET', 'path' => '/v1/project'], self::CHECK_MILLIS_MAX);
        $millis = intdiv(hrtime(true) - $began, 1_000_000);
        if (!$project->succeeded() || !is_string($project->body['currency'] ?? null)) {
            return ['ok' => false, 'findings' => [self::failure($project)]];
        }
        $findings = [...self::rights($transport), ...self::ofProject($project->body, $currencies)];
        if ($millis > $timeoutMs) {
            $findings[] = self::finding('warning', 'slow', "Scrip took $millis ms, and a checkout waits $timeoutMs ms. Run Scrip nearer to the shop, or raise timeoutMs.");
        }
        return ['ok' => !in_array('error', array_column($findings, 'level'), true), 'findings' => $findings];
    }

    private static function failure(Answer $answer): array
    {
        return match ($answer->status) {
            401 => self::finding('error', 'unauthorized', 'Scrip does not know this key. ' . self::MAKE_KEY),
            403 => self::finding('error', 'forbidden', "{$answer->explain()} " . self::MAKE_KEY),
            default => self::finding('error', 'away', "{$answer->explain()} Check that Scrip runs, and that the shop reaches it. Sales go on, and orders are sent later."),
        };
    }

    /** Both requests lack what they need, so they write nothing. Scrip looks at the rights first. */
    private static function rights(Transport $transport): array
    {
        $sale = $transport->send(Wire::post('/v1/redemptions', ['sold' => true]), self::CHECK_MILLIS_MAX);
        $list = $transport->send(['method' => 'GET', 'path' => '/v1/sold-beyond-limit?status=OPEN&limit=1'], self::CHECK_MILLIS_MAX);
        $open = (int) ($list->body['total'] ?? 0);
        return match (true) {
            $sale->status === 403 || $list->status === 403 => [self::finding('error', 'forbidden', 'This key may not write sales down. ' . self::MAKE_KEY)],
            $list->status === 404 => [self::finding('error', 'old_server', 'This version of Scrip cannot write down what a shop has sold. Upgrade Scrip.')],
            $open > 0 => [self::finding('warning', 'sold_beyond_limit', "Sales that went beyond the limit of a code or a card: $open. The console lists them.")],
            default => [],
        };
    }

    private static function ofProject(array $project, array $currencies): array
    {
        $others = implode(', ', array_diff(array_unique(array_map('strtoupper', $currencies)), [$project['currency']]));
        $texts = array_filter([
            'currency' => $others === '' ? null : "The project counts in {$project['currency']}, and the shop sells in $others. Percentages work there; "
                . 'amounts and gift cards only if they name that currency.',
            'evaluation' => ($project['evaluation'] ?? 1) >= 2 ? null : 'This project takes percentages off shipping, too. Change that in the settings of the console.',
            'sessions_take_over' => ($project['sessions_take_over'] ?? false) ? null
                : 'A code in the cart on her phone keeps a customer from using it on her laptop. Switch on sessions_take_over of the project.',
        ]);
        return array_map(static fn (string $key): array => self::finding('warning', $key, $texts[$key]), array_keys($texts));
    }

    private static function finding(string $level, string $key, string $text): array
    {
        return ['level' => $level, 'key' => $key, 'text' => $text];
    }
}
