<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** Carries one request. A shop may put its own HTTP client here. */
interface Transport
{
    /**
     * Never throws, and returns within the timeout. "key" is the header Idempotency-Key, and "language" Accept-Language.
     *
     * @param array{method: string, path: string, body?: array<string, mixed>, key?: string, language?: string} $request
     */
    public function send(array $request, int $timeoutMs): Answer;
}
