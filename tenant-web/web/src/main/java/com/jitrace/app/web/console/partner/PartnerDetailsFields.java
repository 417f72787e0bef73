package com.jitrace.app.web.console.partner;

import com.jitrace.app.organisation.partner.PartnerDetails;
import org.jspecify.annotations.Nullable;

/** The fields for a partner's details, in the forms that add and change one. */
public final class PartnerDetailsFields {
    private String number = "";
    private String contact = "";
    private String phone = "";
    private String address = "";
    private String salesperson = "";

    void show(PartnerDetails details) {
        number = details.number();
        contact = details.contact();
        phone = details.phone();
        address = details.address();
        salesperson = details.salesperson();
    }

    PartnerDetails details() {
        return PartnerDetails.typed(number, contact, phone, address, salesperson);
    }

    public String getNumber() {
        return number;
    }

    public void setNumber(@Nullable String number) {
        this.number = number == null ? "" : number;
    }

    public String getContact() {
        return contact;
    }

    public void setContact(@Nullable String contact) {
        this.contact = contact == null ? "" : contact;
    }

    public String getPhone() {
        return phone;
    }

    public void setPhone(@Nullable String phone) {
        this.phone = phone == null ? "" : phone;
    }

    public String getAddress() {
        return address;
    }

    public void setAddress(@Nullable String address) {
        this.address = address == null ? "" : address;
    }

    public String getSalesperson() {
        return salesperson;
    }

    public void setSalesperson(@Nullable String salesperson) {
        this.salesperson = salesperson == null ? "" : salesperson;
    }
}
