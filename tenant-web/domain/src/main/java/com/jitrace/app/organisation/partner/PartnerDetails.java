package com.jitrace.app.organisation.partner;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a brand notes about a partner; no partner sees it. Each text is one line, and may be "". */
public record PartnerDetails(String number, String contact, String phone, String address, String salesperson) {
    private static final Pattern BLANKS = Pattern.compile("[\\p{Z}\\p{Cc}]+");

    public static final PartnerDetails NONE = new PartnerDetails("", "", "", "", "");

    /** From what was typed, or stands in a file's cells. */
    public static PartnerDetails typed(
            String number, String contact, String phone, String address, String salesperson) {
        return new PartnerDetails(
                line(SpellingNormaliser.plain(number)), line(contact), line(phone), line(address), line(salesperson));
    }

    private static String line(String text) {
        return BLANKS.matcher(text).replaceAll(" ").strip();
    }

    /** The names or sign-in names in {@code salesperson}. A plain comma separates none, because of names like "Doe, Jane". */
    public List<String> salespeople() {
        return Stream.of(salesperson.split("[;；、，/]"))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** These, with the stored ones in place of those that are empty. */
    public PartnerDetails or(PartnerDetails stored) {
        return new PartnerDetails(
                number.isEmpty() ? stored.number : number,
                contact.isEmpty() ? stored.contact : contact,
                phone.isEmpty() ? stored.phone : phone,
                address.isEmpty() ? stored.address : address,
                salesperson.isEmpty() ? stored.salesperson : salesperson);
    }
}
