<?php

// Without this the library for PHP could ask otherwise than the one for Node.js, or read the same answers otherwise.
// Run it as: php test/run.php. The last tests start bin/scrip.

declare(strict_types=1);

namespace Scrip\Connector\Test;

use ErrorException;
use Throwable;

require __DIR__ . '/../autoload.php';
require __DIR__ . '/Check.php';
require __DIR__ . '/Player.php';
require __DIR__ . '/Readme.php';
require __DIR__ . '/Server.php';

// The library catches what is thrown, so a warning is also counted where it arises.
$failures = 0;
error_reporting(E_ALL);
set_error_handler(static function (int $level, string $text, string $file, int $line) use (&$failures): bool {
    $failures++;
    echo "FAIL $text in $file:$line\n";
    throw new ErrorException($text, 0, $level, $file, $line);
});

$cases = json_decode(file_get_contents(__DIR__ . '/../../cases.json'), true, flags: JSON_THROW_ON_ERROR);
$tests = (require __DIR__ . '/cases.php')($cases) + (require __DIR__ . '/faults.php')($cases) + (require __DIR__ . '/input.php') + (require __DIR__ . '/staff.php');
$tests += require __DIR__ . '/reservations.php';
$tests += require __DIR__ . '/promotions.php';
$tests += require __DIR__ . '/gifts.php';
$tests += require __DIR__ . '/prices.php';
$tests += require __DIR__ . '/stale.php';
$tests += require __DIR__ . '/postgres.php';
$tests += require __DIR__ . '/returns.php';
$tests += require __DIR__ . '/released.php';
foreach ($tests as $name => $test) {
    try {
        $test();
        echo "ok   $name\n";
    } catch (Throwable $error) {
        $failures++;
        echo "FAIL $name\n$error\n";
    }
}
echo count($tests) . " tests, $failures failures\n";
exit($failures === 0 ? 0 : 1);
