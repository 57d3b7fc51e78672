<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** Fallback decline messages for shoppers. Scrip sends a more specific one with most declines. */
final class Reasons
{
    private const OTHER = ['This code cannot be used for this order.', 'Dieser Code kann für diese Bestellung nicht verwendet werden.'];

    /** English and German. They must not reveal that a guessed code belongs to another customer. */
    private const SENTENCES = [
        'unchecked' => [
            'This code cannot be checked at the moment. Please try again shortly.',
            'Dieser Code kann gerade nicht geprüft werden. Bitte versuchen Sie es gleich noch einmal.',
        ],
        'gift_card' => [
            'This is a gift card. Please enter it when you pay.',
            'Das ist eine Geschenkkarte. Bitte geben Sie sie beim Bezahlen ein.',
        ],
        'no_gift_card' => ['This code is not a gift card.', 'Dieser Code ist keine Geschenkkarte.'],
        'duplicate' => ['You have already entered this code.', 'Sie haben diesen Code schon eingegeben.'],
        'not_found' => ['This code is not valid.', 'Dieser Code ist nicht gültig.'],
        'customer_rules_violated' => ['This code is not valid.', 'Dieser Code ist nicht gültig.'],
        'voucher_disabled' => ['This code is not valid.', 'Dieser Code ist nicht gültig.'],
        'voucher_expired' => ['This code has expired.', 'Dieser Code ist abgelaufen.'],
        'voucher_not_active' => ['This code is not valid yet.', 'Dieser Code gilt noch nicht.'],
        'voucher_not_active_now' => ['This code is not valid at this time.', 'Dieser Code gilt zu dieser Zeit nicht.'],
        'quantity_exceeded' => ['This code has reached its usage limit.', 'Dieser Code ist aufgebraucht.'],
        'budget_exceeded' => ['This code has reached its usage limit.', 'Dieser Code ist aufgebraucht.'],
        'gift_amount_exceeded' => ['The balance of this gift card is too low.', 'Das Guthaben dieser Geschenkkarte reicht nicht.'],
        'locked_by_session' => [
            'This code is currently reserved for another checkout. Please try again later.',
            'Dieser Code ist gerade für eine andere Bestellung reserviert. Bitte versuchen Sie es später noch einmal.',
        ],
        'missing_customer' => [
            'Please sign in or enter your email address to use this code.',
            'Bitte melden Sie sich an oder geben Sie Ihre E-Mail-Adresse ein, um diesen Code zu verwenden.',
        ],
        'missing_amount' => ['Please add an item to your cart first.', 'Bitte legen Sie zuerst etwas in den Warenkorb.'],
        'currency_mismatch' => ['This code is for another currency.', 'Dieser Code gilt für eine andere Währung.'],
        'no_effect' => ['This code gives no discount on this order.', 'Dieser Code ergibt für diese Bestellung keinen Rabatt.'],
        'pin_required' => ['Please enter the PIN for this card.', 'Bitte geben Sie die PIN dieser Karte ein.'],
        'wrong_pin' => ['The PIN is incorrect.', 'Die PIN ist falsch.'],
        'pin_attempts_exceeded' => [
            'Too many incorrect PIN attempts. Please try again later.',
            'Die PIN wurde zu oft falsch eingegeben. Bitte versuchen Sie es später noch einmal.',
        ],
    ];

    private const PASSING = [
        'unchecked', 'locked_by_session', 'missing_customer', 'missing_order', 'missing_amount', 'missing_order_items',
        'currency_mismatch', 'order_rules_violated', 'redemption_rules_violated', 'no_effect', 'voucher_not_active_now',
    ];

    /** $language is a tag such as "de_AT", or an Accept-Language header. Languages other than German get English. */
    public static function reason(string $key, string $language = 'en'): string
    {
        return (self::SENTENCES[$key] ?? self::OTHER)[preg_match('/^de\b/i', self::tagOf($language))];
    }

    /**
     * @param array{key?: string, shopper_message?: string} $fault
     * @return array{code: string, key: string, message: string, passing: bool}
     */
    public static function refusal(string $code, array $fault, string $language): array
    {
        $key = $fault['key'] ?? 'not_applicable';
        $message = $fault['shopper_message'] ?? self::reason($key, $language);
        return ['code' => $code, 'key' => $key, 'message' => $message, 'passing' => in_array($key, self::PASSING, true)];
    }

    /** Returns the first language tag, sanitized for use in a header. */
    public static function tagOf(string $language): string
    {
        return preg_match('/^\s*([a-z]{2,3}(?:[-_][a-z0-9]{2,8})?)(?![a-z])/i', $language, $tag) ? strtr($tag[1], '_', '-') : 'en';
    }
}
