<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * The project's settings that decide how orders are reported.
 *
 * @internal
 */
final class Project
{
    private const CACHE_MILLIS = 60_000;
    private const REQUEST_MILLIS_MAX = 10_000;

    private bool $pays = false;
    private int $cachedUntil = 0;

    public function __construct(private readonly Scrip $scrip)
    {
    }

    /** Reports whether a redemption can pay its order. Without dated defaults, Scrip would only store the status. */
    public function paysInRedemption(): bool
    {
        $now = ($this->scrip->now)();
        if ($now < $this->cachedUntil) {
            return $this->pays;
        }

        // A separate request pays the order in every project.
        $response = $this->scrip->transport->send(['method' => 'GET', 'path' => '/v1/project'], self::REQUEST_MILLIS_MAX);
        if (!$response->succeeded()) {
            return false;
        }

        $this->pays = preg_match('/^\d{4}-\d{2}$/', $response->body['defaults'] ?? '') === 1;
        $this->cachedUntil = $now + self::CACHE_MILLIS;

        return $this->pays;
    }
}
