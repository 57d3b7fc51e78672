<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** The connection check for admin pages. Each finding includes its remedy. */
final class Connection
{
    private const CHECK_MILLIS_MAX = 3000;
    private const MAKE_KEY = 'Run `scrip keys shop` on the Scrip server and add the three variables to the shop environment.';

    /**
     * @param list<string> $currencies the currencies of the shop
     * @param int $timeoutMs the checkout timeout
     * @param array{automaticPromotions?: bool} $options the shop's options; omitted ones are not checked
     * @return array{ok: bool, findings: list<array{level: 'error'|'warning', key: string, text: string}>} ok: no finding is an error
     */
    public static function check(Transport $transport, array $currencies, int $timeoutMs = 300, array $options = []): array
    {
        $began = hrtime(true);
        $project = $transport->send(['method' => 'GET', 'path' => '/v1/project'], self::CHECK_MILLIS_MAX);
        $millis = intdiv(hrtime(true) - $began, 1_000_000);
        if (!$project->succeeded() || !is_string($project->body['currency'] ?? null)) {
            return ['ok' => false, 'findings' => [self::failure($project)]];
        }
        $findings = [...self::rights($transport), ...self::ofProject($project->body, $currencies), ...self::ofOptions($transport, $options)];
        if ($millis > $timeoutMs) {
            $findings[] = self::finding('warning', 'slow', "Scrip took $millis ms, but the checkout timeout is $timeoutMs ms. Run Scrip closer to the shop or increase timeoutMs.");
        }
        return ['ok' => !in_array('error', array_column($findings, 'level'), true), 'findings' => $findings];
    }

    private static function failure(Answer $response): array
    {
        return match ($response->status) {
            401 => self::finding('error', 'unauthorized', 'The API key is invalid. ' . self::MAKE_KEY),
            403 => self::finding('error', 'forbidden', "{$response->explain()} " . self::MAKE_KEY),
            default => self::finding('error', 'away', "{$response->explain()} Check that Scrip is running and reachable. The shop keeps selling and sends orders later."),
        };
    }

    /** Both requests are invalid, so they write nothing. Scrip checks permissions before validating. */
    private static function rights(Transport $transport): array
    {
        $sale = $transport->send(Wire::post('/v1/redemptions', ['sold' => true]), self::CHECK_MILLIS_MAX);
        $list = $transport->send(['method' => 'GET', 'path' => '/v1/sold-beyond-limit?status=OPEN&limit=1'], self::CHECK_MILLIS_MAX);
        $open = (int) ($list->body['total'] ?? 0);
        return match (true) {
            $sale->status === 403 || $list->status === 403 => [self::finding('error', 'forbidden', 'The API key is not allowed to record sales. ' . self::MAKE_KEY)],
            $list->status === 404 => [self::finding('error', 'old_server', 'This version of Scrip cannot record completed sales. Upgrade Scrip.')],
            $open > 0 => [self::finding('warning', 'sold_beyond_limit', "Sales that exceeded a code limit or gift card balance: $open. Review them in the console.")],
            default => [],
        };
    }

    private static function ofProject(array $project, array $currencies): array
    {
        $others = implode(', ', array_diff(array_unique(array_map('strtoupper', $currencies)), [$project['currency']]));
        if ($others === '') {
            return [];
        }

        $text = "The project currency is {$project['currency']}, but the shop sells in $others. Percentage discounts work; "
            . 'fixed amounts and gift cards must specify that currency.';

        return [self::finding('warning', 'currency', $text)];
    }

    private static function ofOptions(Transport $transport, array $options): array
    {
        $promotions = ($options['automaticPromotions'] ?? true) ? 0 : self::countPromotions($transport);
        $text = "Running promotions that do not apply in this shop: $promotions. Remove automaticPromotions from each cart.";

        return $promotions > 0 ? [self::finding('warning', 'automatic_promotions', $text)] : [];
    }

    /** A server without automatic promotions rejects the filter, which counts as none. */
    private static function countPromotions(Transport $transport): int
    {
        $query = http_build_query([
            'filters[automatic][conditions][$is]' => 'true',
            'filters[active][conditions][$is]' => 'true',
            'valid_after' => gmdate(DATE_RFC3339),
            'valid_before' => gmdate(DATE_RFC3339, time() + 1),
            'limit' => 1,
        ], arg_separator: '&');

        return (int) ($transport->send(['method' => 'GET', 'path' => "/v1/campaigns?$query"], self::CHECK_MILLIS_MAX)->body['total'] ?? 0);
    }

    private static function finding(string $level, string $key, string $text): array
    {
        return ['level' => $level, 'key' => $key, 'text' => $text];
    }
}
