<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * Steps shared by several order states. A step is a request and its effect on the note.
 *
 * @internal
 */
final class Steps
{
    public function __construct(private readonly Note $note)
    {
    }

    /** Adds an idempotency key. Sales and orders need none: the order ID is their permanent key. */
    public function keyed(string $path, array $body): array
    {
        return Wire::post($path, $body, ['key' => 'shop-' . Wire::digest($this->note->orderId) . "-{$this->note->steps}"]);
    }

    public function rollBacks(array $list): iterable
    {
        foreach (Note::live($list) as ['redemption' => $id]) {
            $request = $this->keyed("/v1/redemptions/$id/rollback", ['reason' => 'Rolled back by the shop']);
            yield ['request' => $request, 'effect' => ['kind' => 'roll back', 'redemption' => $id]];
        }
    }

    /** @param list<?string> $sessions */
    public function releases(array $sessions): iterable
    {
        foreach (array_diff(array_filter($sessions), $this->note->sessions) as $session) {
            yield ['request' => Wire::endSession($session), 'effect' => ['kind' => 'release', 'session' => $session]];
        }
    }
}
