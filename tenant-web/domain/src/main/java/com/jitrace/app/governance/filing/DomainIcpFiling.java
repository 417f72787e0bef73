package com.jitrace.app.governance.filing;

import com.jitrace.app.governance.legal.CompanyRegistrationNumber;
import com.jitrace.app.table.FieldFault;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Who runs a domain, and its numbers with the authorities of mainland China. Each part may be "".
 *
 * @param icp like 京ICP备12345678号-1
 * @param police the public-security filing, like 京公网安备11010502030123号
 * @param blockchain the filing of a blockchain information service, like 京网信备11010512345678900011号
 */
public record DomainIcpFiling(String company, String registrationNumber, String icp, String police, String blockchain) {
    public static final DomainIcpFiling NONE = new DomainIcpFiling("", "", "", "", "");

    private static final int CHARACTERS_MAX = 100;
    private static final Pattern WITH_DIGITS = Pattern.compile(".*\\d{6}.*");

    /** @param address of the authority's register, or "" */
    public record FooterLine(String id, String text, String address) {}

    public DomainIcpFiling {
        company = company.strip();
        registrationNumber = CompanyRegistrationNumber.tidy(registrationNumber);
        icp = tidy(icp);
        police = tidy(police);
        blockchain = tidy(blockchain);
    }

    private static String tidy(String number) {
        return Normalizer.normalize(number, Normalizer.Form.NFKC).strip();
    }

    /** The links are fixed, so that a footer can lead only to the authorities. */
    public List<FooterLine> lines() {
        return Stream.of(
                        new FooterLine("company", (company + " " + registrationNumber).strip(), ""),
                        new FooterLine("icp", icp, "https://beian.miit.gov.cn/"),
                        new FooterLine(
                                "police",
                                police,
                                "https://beian.mps.gov.cn/#/query/webSearch?code=" + police.replaceAll("\\D", "")),
                        new FooterLine("blockchain", blockchain, "https://bcbeian.ifcert.cn/"))
                .filter(line -> !line.text().isEmpty())
                .toList();
    }

    /** The blockchain service is the operator's under every domain, while the other numbers belong to one domain. */
    DomainIcpFiling withBlockchainOf(DomainIcpFiling platform) {
        return blockchain.isEmpty()
                ? new DomainIcpFiling(company, registrationNumber, icp, police, platform.blockchain)
                : this;
    }

    List<FieldFault> faults() {
        List<FieldFault> faults = new ArrayList<>();
        if (company.length() > CHARACTERS_MAX) {
            faults.add(FieldFault.of("company", "filing.company-bad", CHARACTERS_MAX));
        }
        CompanyRegistrationNumber.fault(registrationNumber)
                .ifPresent(key -> faults.add(FieldFault.of("registration", key)));
        checkNumber(faults, "icp", icp);
        checkNumber(faults, "police", police);
        checkNumber(faults, "blockchain", blockchain);
        return faults;
    }

    private static void checkNumber(List<FieldFault> faults, String field, String number) {
        if (!number.isEmpty()
                && (number.length() > CHARACTERS_MAX
                        || !WITH_DIGITS.matcher(number).matches())) {
            faults.add(FieldFault.of(field, "filing.number-bad", CHARACTERS_MAX));
        }
    }
}
