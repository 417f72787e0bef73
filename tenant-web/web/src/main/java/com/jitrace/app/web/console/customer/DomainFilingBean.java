package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.filing.DomainIcpFiling;
import com.jitrace.app.governance.filing.DomainVerificationFile;
import com.jitrace.app.governance.filing.IcpFilingService;
import com.jitrace.app.governance.filing.IcpFilingService.DomainEntries;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Edits the footer and the verification files of one domain: the platform's on the legal pages, and on a brand's page the one in the address. */
@Named
@RequestScoped
public class DomainFilingBean {
    private final IcpFilingService icpFilingService;
    private final PageAddress pageAddress;
    private final SaveResultMessages saveResultMessages;
    private Optional<DomainEntries> stored = Optional.empty();
    private String company = "";
    private String registration = "";
    private String icp = "";
    private String police = "";
    private String blockchain = "";
    private String fileName = "";
    private String fileContent = "";

    @Inject
    DomainFilingBean(
            IcpFilingService icpFilingService, PageAddress pageAddress, SaveResultMessages saveResultMessages) {
        this.icpFilingService = icpFilingService;
        this.pageAddress = pageAddress;
        this.saveResultMessages = saveResultMessages;
    }

    @PostConstruct
    void load() {
        stored = icpFilingService.entries(domain());
        DomainIcpFiling filing = stored.map(DomainEntries::filing).orElse(DomainIcpFiling.NONE);
        company = filing.company();
        registration = filing.registrationNumber();
        icp = filing.icp();
        police = filing.police();
        blockchain = filing.blockchain();
    }

    public String domain() {
        return isOfPlatform() ? IcpFilingService.PLATFORM : pageAddress.text("tab");
    }

    public boolean isEditable() {
        return stored.isPresent();
    }

    public List<DomainVerificationFile> files() {
        return stored.map(DomainEntries::files).orElse(List.of());
    }

    public @Nullable String save() {
        DomainIcpFiling filing = new DomainIcpFiling(company, registration, icp, police, blockchain);
        return saveResultMessages.tell(page(), "legal.saved", icpFilingService.save(domain(), filing));
    }

    public @Nullable String addFile() {
        DomainVerificationFile file = new DomainVerificationFile(fileName, fileContent);
        return saveResultMessages.tell(page(), "filing.file-added", icpFilingService.addFile(domain(), file));
    }

    public @Nullable String removeFile(String name) {
        return saveResultMessages.tell(page(), "filing.file-removed", icpFilingService.removeFile(domain(), name));
    }

    private boolean isOfPlatform() {
        return pageAddress.page().equals("legal");
    }

    private String page() {
        return isOfPlatform() ? "legal" : "domain?tab=" + URLEncoder.encode(domain(), StandardCharsets.UTF_8);
    }

    public String getCompany() {
        return company;
    }

    public void setCompany(@Nullable String typed) {
        company = Objects.requireNonNullElse(typed, "");
    }

    public String getRegistration() {
        return registration;
    }

    public void setRegistration(@Nullable String typed) {
        registration = Objects.requireNonNullElse(typed, "");
    }

    public String getIcp() {
        return icp;
    }

    public void setIcp(@Nullable String typed) {
        icp = Objects.requireNonNullElse(typed, "");
    }

    public String getPolice() {
        return police;
    }

    public void setPolice(@Nullable String typed) {
        police = Objects.requireNonNullElse(typed, "");
    }

    public String getBlockchain() {
        return blockchain;
    }

    public void setBlockchain(@Nullable String typed) {
        blockchain = Objects.requireNonNullElse(typed, "");
    }

    public String getFileName() {
        return fileName;
    }

    public void setFileName(@Nullable String typed) {
        fileName = Objects.requireNonNullElse(typed, "");
    }

    public String getFileContent() {
        return fileContent;
    }

    public void setFileContent(@Nullable String typed) {
        fileContent = Objects.requireNonNullElse(typed, "");
    }
}
