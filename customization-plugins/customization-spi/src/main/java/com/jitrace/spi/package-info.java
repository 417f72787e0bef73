/** The interface between the platform and industry packs: attributes, checks, texts and sections of pages; knows no container, database or page.
 *
 * <p>industry pack → <b>spi</b> ← platform
 *
 * <h2>Declare a passport in a pack</h2>
 *
 * <p>Return a {@code PassportType} from {@code IndustryPack.passport()}; see {@code BatteryPassport} for an example.
 * It groups fields into chapters, and gives each field its access group, its JSON path and the categories that require
 * it. Rules can read the public values of final versions from {@code ItemContext.passport()}. A {@code Proportion}
 * keeps a number within multiples of the product of others. To add a JSON format, list it in {@code forms} and return
 * up to 5,000 values from {@code passportDocument}.
 *
 * <p>A pack needs its texts in one language. {@code languages()} names those that it has besides English and Chinese.
 * The browser's language or {@code ?lang=} selects one. {@code labelVintage} names the vintage that an electronic
 * label is for, so that earlier goods keep their label.
 *
 * <p>{@code checkStep} and {@code verdictReasons} can also take the {@code Circumstances}: whether a gate or the final
 * check asks, the markets of a sale or shipment, and the kinds of files that the brand holds for the item. In tests,
 * {@code FakePlatform} has {@code checkAtGate}, {@code finalCheck}, {@code markets} and {@code file} for them.
 */
@NullMarked
package com.jitrace.spi;

import org.jspecify.annotations.NullMarked;
