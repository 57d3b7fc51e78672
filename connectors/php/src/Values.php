<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** A key-value store shared by all of the shop's processes, such as WordPress options. Methods may throw. */
interface Values
{
    public function readValue(string $name): ?string;

    public function writeValue(string $name, string $value): void;
}
