<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** Sends a request. Implement it to use the shop's HTTP client. */
interface Transport
{
    /**
     * Never throws, and returns within the timeout. "key" is the header Idempotency-Key, and "language" Accept-Language.
     *
     * @param array{method: string, path: string, body?: array<string, mixed>, key?: string, language?: string} $request
     */
    public function send(array $request, int $timeoutMs): Answer;
}
